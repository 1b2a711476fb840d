-- The days under Transfer:Holidays and Transfer:WorkedWeekends join those under the keys of Calendar.
insert into setting_change (position, save, name, value, at, actor)
select p.position, p.position, k.name, coalesce(nullif(c.value, '') || ',', '') || t.value, t.at, t.actor
from (select 1 as nth, 'Transfer:Holidays' as former, 'Calendar:Holidays' as name
    union all select 2, 'Transfer:WorkedWeekends', 'Calendar:WorkedWeekends') k
join setting_change t on t.position = (select max(position) from setting_change where name = k.former)
left join setting_change c on c.position = (select max(position) from setting_change where name = k.name)
join (select 1 as nth, max(position) + 1 as position from setting_change
    union all select 2, max(position) + 2 from setting_change) p on p.nth = k.nth
where t.value <> '';

-- Scripts may be copying this hub's daily files one by one, so a hub whose files held all media by default gets the setting.
-- A hub whose last backup also went off-site shares its media already.
insert into setting_change (position, save, name, value, at, actor)
select p.position, p.position, 'Backups:SelfContained', 'true', (select max(applied_at) from schema_version), 'upgrade'
from daily_backup, (select coalesce(max(position), 0) + 1 as position from setting_change) p
where self_contained = 1
    and not exists (select 1 from backup_copy where kind = 'Offsite' and at > (select max(at) from backup_copy) - 86400000)
    and not exists (select 1 from setting_change where value <> ''
        and position = (select max(position) from setting_change where name = 'Backups:SelfContained'));
