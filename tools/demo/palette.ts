/** The demo's colors. Each has one meaning, and all are disabled on a terminal without color. */
import picocolors from 'picocolors';

export interface Palette {
  readonly colors: boolean;
  readonly bold: (text: string) => string;
  readonly faint: (text: string) => string;
  readonly good: (text: string) => string;
  readonly warn: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly accent: (text: string) => string;
  /** Applies the color of the node at `index`. A node has the same color throughout the screen. */
  readonly node: (text: string, index: number) => string;
}

export function paletteOf(colors: boolean): Palette {
  const color = picocolors.createColors(colors);
  const ofNodes = [color.cyan, color.magenta, color.blue];
  return {
    colors,
    bold: color.bold,
    faint: color.dim,
    good: color.green,
    warn: color.yellow,
    bad: color.red,
    accent: color.cyan,
    node: (text, index) => (ofNodes[index % ofNodes.length] ?? color.cyan)(text),
  };
}
