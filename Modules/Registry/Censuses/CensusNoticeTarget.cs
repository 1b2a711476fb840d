namespace Modules.Registry;

/// <summary>A census that waits for the member's answer.</summary>
internal sealed class CensusNoticeTarget : IFeature, INoticeTarget, IWaitingPlace
{
    public string Prefix => "c-";

    public NoticeKind Kind => NoticeKind.Census;

    public Sql Title(string member, DateTimeOffset now) => Waiting(now);

    public Sql About(Sql place, string member) => $"select title from census where id = {place}";

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(Prefix, StringComparison.Ordinal) ? "/" : null;

    public Sql IsSettled(DateTimeOffset now) => $"substr(i.place, 1, 2) = 'c-' and not exists ({Waiting(now)})";

    /// <summary>
    /// Title of the census that a line <c>i</c> of the inbox tells of, while it waits for the member's answer.
    /// </summary>
    private static Sql Waiting(DateTimeOffset now) =>
        $"""
            select c.title from census c join census_line l on l.census = c.id
            where c.id = i.place and l.member = i.member and l.answer is null and c.closed_at is null
                and c.closes_at > {now}
            """;
}
