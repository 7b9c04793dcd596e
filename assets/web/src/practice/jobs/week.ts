// Chooses which of a plan's days fit into one row.

const SHOWN = 7;
const PAST_SHOWN = 2;

// The eve and the day of the interview.
const LAST_SHOWN = 2;

// The days around today and, with a date, the last two. Null stands for the days between them.
export function inOneRow<Day>(days: Day[], today: number, hasDate: boolean): (Day | null)[] {
  const first = Math.max(0, Math.min(today - PAST_SHOWN, days.length - SHOWN));
  const rest = days.slice(first);
  if (rest.length <= SHOWN || !hasDate) return rest.slice(0, SHOWN);

  // An earlier day gives way before the interview's week is broken up.
  if (days.length - today <= SHOWN) return days.slice(-SHOWN);
  return [...rest.slice(0, SHOWN - LAST_SHOWN - 1), null, ...rest.slice(-LAST_SHOWN)];
}
