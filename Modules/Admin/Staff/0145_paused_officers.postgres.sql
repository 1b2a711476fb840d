create trigger rights_leaver after insert or update or delete on leaver for each row
execute function rights_changed('member');
