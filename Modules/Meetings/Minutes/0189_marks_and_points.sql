-- The kind of a leave that a correction has struck, which signed minutes go on printing.
alter table attendance_struck add column leave_kind ctext;

-- Somebody who was corrected to absent and back to present never got the meeting's points again.
insert into award_due (member, rule, source, reverses, gathering, at)
select given.member, given.rule, given.source || '/again', 0, g.id, given.at
from (select distinct gathering, member from attendance_struck) s
join gathering g on g.id = s.gathering and g.voided = 0
join ledger given on given.member = s.member and given.reversal = 0
    and given.rule in ('flash.attended', 'lesson.attended', 'theme-day.attended', 'joint.attended')
    and substr(given.source, 1, length(g.id)) = g.id
where exists (select 1 from attendance_mark k where k.gathering = g.id and k.member = s.member)
    and exists (select 1 from ledger taken where taken.member = given.member and taken.rule = given.rule
        and taken.source = given.source and taken.reversal = 1)
    and not exists (select 1 from ledger later where later.member = given.member and later.rule = given.rule
        and later.source = given.source || '/again')
on conflict do nothing;
