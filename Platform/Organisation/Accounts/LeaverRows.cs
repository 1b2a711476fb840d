namespace Platform.Organisation;

/// <summary>Members whom the staff directory no longer lists. Those who have left can link no company account.</summary>
public static class LeaverRows
{
    /// <summary><see cref="Actor.IsPaused"/> as a condition, for queries that look for the readers of something.</summary>
    public static Sql IsPaused(Sql member) =>
        $"exists (select 1 from leaver gone where gone.member = {member} and gone.left_at is not null and gone.cleared = 0)";

    public static Sql Decide(string member, bool isCleared, string reason, DateTimeOffset now) =>
        $"""
            update leaver set cleared = {isCleared}, decided_at = {now}, decided_why = {reason}
            where member = {member} and left_at is not null
            """;

    public static Sql Remove(string[] members) => $"delete from leaver where member in {members}";

    public static Sql Add(string[] members, bool isAccepted) =>
        $"insert into leaver (member, accepted) select id, {isAccepted} from member where id in {members}";

    public static Sql MarkLeft(string[] members, DateTimeOffset now) =>
        $"update leaver set left_at = {now}, node = (select node from member where id = leaver.member) where member in {members}";

    public static Sql MarkKept(string member, DateTimeOffset now) =>
        $"update leaver set kept_at = {now} where member = {member}";

    public static Sql Unkeep(string member) =>
        $"update leaver set kept_at = null where member = {member} and kept_at is not null";
}
