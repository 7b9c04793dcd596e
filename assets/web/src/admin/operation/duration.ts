// A length of time in the largest unit of which it has at least two, as arguments of a message.
export function duration(seconds: number): { unit: string; count: number } {
  if (seconds < 120) return { unit: 'second', count: Math.round(seconds) };
  if (seconds < 7_200) return { unit: 'minute', count: Math.floor(seconds / 60) };
  if (seconds < 172_800) return { unit: 'hour', count: Math.floor(seconds / 3_600) };
  return { unit: 'day', count: Math.floor(seconds / 86_400) };
}
