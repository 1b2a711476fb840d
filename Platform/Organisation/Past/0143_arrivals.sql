-- The day on which somebody came to the branch in which they were entered, where a roster or an officer says it.
alter table member add column arrived_on ctext;

-- 1: Hub had the branch's roster without them, so they were not there before they were entered.
alter table member add column came_later bigint not null default 0;
update member set came_later = 1 where id in (
    select subject from organisation_change where kind = 'Standing' and from_node is null);
update member set came_later = 1 where id in (
    with stay as (
        select s.member, min(s.since) as since, case when n.kind = 'Group' then n.parent else n.id end as branch
        from membership s join node n on n.id = s.node
        where s.kind = 'Home' and not exists (
            select 1 from roster_change c where c.member = s.member and c.kind = 'Remove' and c.state = 'Done')
        group by s.member, case when n.kind = 'Group' then n.parent else n.id end)
    select own.member from (
        select member, since, nth_value(since, 3) over (partition by branch order by since) as third from stay) own
    join member m on m.id = own.member
    where own.since = m.created_at and own.since > own.third + 86400000);
