create trigger rights_leaver_insert after insert on leaver
begin
    insert into rights_change (subject) values (new.member);
end;

create trigger rights_leaver_update after update on leaver
begin
    insert into rights_change (subject) values (new.member);
end;

create trigger rights_leaver_delete after delete on leaver
begin
    insert into rights_change (subject) values (old.member);
end;
