-- 还没加入: the member had never signed in when the gathering ended. It is noted then, because joining later changes nothing about it.
alter table roster_line add column not_joined bigint not null default 0;

-- 2: minutes that are signed already get no mark, but the absence causes no follow-up either.
update roster_line set not_joined = case when gathering in (select id from gathering where state = 'Signed') then 2 else 1 end
where expected = 1 and gathering in (select id from gathering where state in ('Closed', 'Signed')) and member in (
    select m.id from member m
    where not exists (select 1 from credential c where c.member = m.id and c.must_change = 0 and c.hash <> '')
        and not exists (select 1 from participation p where p.member = m.id and p.kind = 'login')
        and not exists (select 1 from session s where s.member = m.id));

-- These lines were worked out from absences that no longer count.
delete from unseen where member in (select member from roster_line where not_joined <> 0);
