kit-default-competency = General
# Five lines, for the ratings from 1 to 5.
kit-default-levels =
    Gives no relevant example, or one that raises concerns.
    Answers in general terms, and their own part is unclear.
    Gives a relevant example and explains what they did.
    Handles a difficult case well, with reasons and a clear result.
    Also shows a lasting improvement, or helps others to do the same.
