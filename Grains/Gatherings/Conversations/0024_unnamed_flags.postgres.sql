-- Who flagged a message is told to nobody: the content of such lines goes as retention takes it, and the chain says so.
insert into audit_entry (at, actor, action, subject, detail)
select cast(extract(epoch from now()) * 1000 as bigint), 'hub', 'audit.retain', 'audit', 'message.flag ' || before || ' ' || gone
from (select max(at) + 1 as before, count(*) as gone from audit where action = 'message.flag' and salt <> '') as flags
where gone > 0;

update audit set actor = '', subject = '', detail = '', salt = '' where action = 'message.flag' and salt <> '';
