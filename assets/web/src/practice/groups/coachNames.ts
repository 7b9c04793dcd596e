// The arguments of a message that names a group's coaches.
export function coachNames(all: readonly { display_name: string }[]): {
  coaches: string[];
  count: number;
} {
  return { coaches: all.map((one) => one.display_name), count: all.length };
}
