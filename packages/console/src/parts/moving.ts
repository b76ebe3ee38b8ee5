/** Animates a resource that moves from one node's card to another. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

const TRAVEL = { duration: 520, easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)' };

/** Animates the `data-moves` elements under `root` whose position has changed since the previous render. */
export function useMoving(root: RefObject<HTMLElement | null>): void {
  const places = useRef(new Map<string, DOMRect>());
  useLayoutEffect(() => {
    const next = new Map<string, DOMRect>();
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    for (const element of root.current?.querySelectorAll<HTMLElement>('[data-moves]') ?? []) {
      const name = element.dataset.moves ?? '';
      const now = element.getBoundingClientRect();
      const before = places.current.get(name);
      next.set(name, now);
      if (isCalm || !before || Math.abs(before.x - now.x) < 40) continue;
      const from = `translate(${before.x - now.x}px, ${before.y - now.y}px)`;
      element.animate(
        [
          { transform: from, zIndex: 2 },
          { transform: 'none', zIndex: 2 },
        ],
        TRAVEL,
      );
    }
    places.current = next;
  });
}
