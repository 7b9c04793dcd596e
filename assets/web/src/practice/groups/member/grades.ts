// Which of several coaches' grades counts.
import type { Schemas } from '../../../lib/api/schemas.ts';

type Comment = Schemas['CoachComment'];

const order = ({ sent_at, id }: Comment): string => `${sent_at ?? ''} ${id}`;

// A comment without its grade, if one that was sent later replaces that.
export function withCurrentGrade(comment: Comment, all: readonly Comment[]): Comment {
  const replaces = (other: Comment): boolean =>
    !!other.band && other.answer_id === comment.answer_id && order(other) > order(comment);
  return comment.sent_at && all.some(replaces) ? { ...comment, band: null } : comment;
}
