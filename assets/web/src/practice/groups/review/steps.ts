// Pairs an assignment's questions with the answers and comments of one hand-in.
import type { Answer, Comment, HandIn } from '../api.ts';

export interface Step {
  question: string;
  answer: Answer | undefined;
}

// Answers to questions that the practice added come last.
export function stepsOf(questions: readonly string[], { review }: HandIn): Step[] {
  const steps = questions.map((question) => ({
    question,
    answer: review.answers.find((one) => one.question === question),
  }));
  const others = review.answers.filter((one) => !steps.some(({ answer }) => answer === one));
  return [...steps, ...others.map((answer) => ({ question: answer.question, answer }))];
}

// Without an answer, the comments on the whole hand-in.
export function commentsOn(answer: Answer | undefined, { comments }: HandIn): Comment[] {
  return comments.filter(({ answer_id: id }) =>
    id ? id === answer?.answer_id || id === answer?.follow_up?.answer_id : !answer,
  );
}
