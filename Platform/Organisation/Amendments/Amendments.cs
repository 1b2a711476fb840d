namespace Platform.Organisation;

/// <summary>Reads what officers have corrected or taken back.</summary>
public sealed class Amendments(HubDatabase database) : IFeature
{
    /// <summary>The earliest first.</summary>
    public async Task<Amendment[]> GetAll(params string[] subjects) =>
        subjects.Length == 0
            ? []
            :
            [
                .. await database.Query<Amendment>(
                    $"""
                    select a.kind, a.subject, a.what, a.was || coalesce(' · ' || earlier.name, '') as was, a.word, a.reason,
                        m.name as by_name, a.at, a.was_member,
                        c.name as confirmed_by_name, back.at as taken_back_at
                    from amendment a join member m on m.id = a.actor left join member c on c.id = a.confirmed_by left join member earlier on earlier.id = a.was_member
                        left join amendment back on back.id = a.taken_back_by
                    where a.subject in {subjects} order by a.at, a.id
                    """
                ),
            ];

    public async Task<ILookup<string, Amendment>> OfEach(IEnumerable<string> subjects) =>
        (await GetAll([.. subjects])).ToLookup(static it => it.Subject);

    /// <summary>For subjects whose own data expires.</summary>
    public static Sql Forget(string[] subjects) => $"delete from amendment where subject in {subjects}";

    /// <summary>Follows a <c>select</c>: the latest record of the kind that has not been taken back.</summary>
    public static Sql Standing(AmendmentKind kind, string subject) =>
        $"from amendment where subject = {subject} and kind = {kind} and taken_back_by is null order by at desc limit 1";
}
