/** The Incidents screen: the event log grouped by root cause, newest first. */
import { useEffect, useState } from 'preact/hooks';
import { fetchOlder, hasOlder, journal } from '../live.ts';
import { storiesOf } from '../model/stories.ts';
import { StoryCard } from '../parts/story-card.tsx';
import { texts } from '../texts/index.ts';

const AT_ONCE = 60;

export function StoriesScreen() {
  const t = texts();
  const [wanted, setWanted] = useState('');
  const [isOutagesOnly, setOutagesOnly] = useState(false);
  const [count, setCount] = useState(AT_ONCE);
  // Load all older events, so that the search covers the whole history.
  useEffect(() => {
    if (hasOlder.value) fetchOlder().catch(() => {});
  }, [hasOlder.value]);
  const word = wanted.trim().toLowerCase();
  const stories = storiesOf(journal.value)
    .filter(({ isOutage }) => !isOutagesOnly || isOutage)
    .filter(({ entries }) => word === '' || entries.some(({ message }) => message.toLowerCase().includes(word)));
  // Expand the latest outage by default, because most visitors are looking for it.
  const outage = word === '' ? stories.find(({ isOutage }) => isOutage) : undefined;
  return (
    <>
      <header class="screen-head">
        <h1>{t.screens.incidents}</h1>
        <button type="button" aria-pressed={isOutagesOnly} onClick={() => setOutagesOnly(!isOutagesOnly)}>
          {t.story.outagesOnly}
        </button>
        <input
          type="search"
          id="find"
          aria-label={t.story.filter}
          placeholder={t.story.filter}
          value={wanted}
          onInput={({ currentTarget }) => setWanted(currentTarget.value)}
        />
      </header>
      {stories.length === 0 ? <p class="muted">{journal.value.length === 0 ? t.story.empty : t.story.none}</p> : null}
      <div class="incidents">
        {stories.slice(0, count).map((story) => (
          <StoryCard key={story.first.seq} story={story} isOpen={story === outage} />
        ))}
      </div>
      {hasOlder.value || stories.length > count ? (
        <button
          type="button"
          class="quiet"
          onClick={() => {
            if (stories.length > count) setCount(count + AT_ONCE);
            else void fetchOlder();
          }}
        >
          {t.story.older}
        </button>
      ) : null}
    </>
  );
}
