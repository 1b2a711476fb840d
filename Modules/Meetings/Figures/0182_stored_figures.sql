-- The figures of a gathering that is over, by its roster, marks and excuses. They are valid only while `expected_count` is not null.
-- Each database's triggers clear that whenever one of those tables changes, and the job `count-meetings` fills it in again.
alter table gathering add column expected_count bigint;
alter table gathering add column present_count bigint;
alter table gathering add column excused_count bigint;
alter table gathering add column eligible_count bigint;
create index gathering_uncounted on gathering (opens_at) where expected_count is null and state not in ('Planned', 'Open');

-- A large organisation's latest meetings are read from the top of this, whatever lies behind them.
create index gathering_past on gathering (opens_at desc, id, node_path) where state not in ('Planned', 'Open', 'Cancelled') and trial = 0;

-- When somebody was last present is read from the end of this.
drop index attendance_mark_member;
create index attendance_mark_member on attendance_mark (member, at, inside, gathering);
-- This has to hold the same columns, or SQLite prefers the other and reads a member's marks of all years for one meeting.
drop index attendance_mark_gathering;
create index attendance_mark_gathering on attendance_mark (gathering, member, id, at, inside);
create index roster_line_unknown on roster_line (member) where not_joined <> 0 or unmarked = 1;
