// Screen text for the Today page and lists of interviews.

export const homeText = {
  home: {
    modeLabel: 'Interview type',
    listTitle: 'Your interviews',
    noScore: 'no score',
    score: 'Score',
  },
};
