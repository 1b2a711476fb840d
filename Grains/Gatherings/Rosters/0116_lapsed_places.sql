-- 1: by the end of the meeting, the office or membership behind this line had ended.
alter table roster_line add column lapsed bigint not null default 0;
-- 1: invited in person, so the line needs no office or membership.
alter table roster_line add column invited bigint not null default 0;
