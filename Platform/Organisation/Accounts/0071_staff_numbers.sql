-- 工号: by it the company's sign-in and directory find a member. Several employers may use the same one, so it is not unique.
alter table member add column staff_number ctext;
-- The officer who entered it, and when. Null where it came from the command line, the directory or the member.
alter table member add column staff_by ctext;
alter table member add column staff_at bigint;
create index member_staff on member (staff_number) where staff_number is not null;
