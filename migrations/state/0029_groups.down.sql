UPDATE cluster SET purpose = 'practice' WHERE purpose = 'coaching';
DROP TABLE comment_draft;
DROP TABLE coach_comment;
DROP TABLE hand_in;
DROP TABLE assigned_practice;
DROP TABLE assignment;
DROP TABLE group_member;
DROP TABLE coaching_group;
DROP TABLE coach;
