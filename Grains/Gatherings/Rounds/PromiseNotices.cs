using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>
/// Everybody who was in the room hears of a reply that comes later, and of what became of a promise. Nobody is told as an
/// opinion's author, because Hub does not know them.
/// </summary>
public sealed class PromiseNotices : IFeature, INoticeTarget, IWaitingPlace
{
    /// <summary>A place is this, the opinion's 16 digits, a hyphen and the gathering.</summary>
    private const string PlacePrefix = "pm-";
    private const int GatheringAt = 20;

    public string Prefix => PlacePrefix;

    public NoticeKind Kind => NoticeKind.Promise;

    private static Sql IsOfPlace =>
        $"substr(i.place, 1, 3) = {PlacePrefix} and o.gathering = substr(i.place, 21) and o.id = substr(i.place, 4, 16)";

    public Sql Title(string member, DateTimeOffset now) =>
        $"select o.text from opinion o where {IsOfPlace} and o.hidden_by is null";

    /// <summary>The outcome, or else the kind of the reply.</summary>
    public Sql Variant(string member) =>
        $"""
            select coalesce('outcome' || r.outcome, r.kind) from opinion o
            join opinion_reply r on r.gathering = o.gathering and r.opinion = o.id
            where {IsOfPlace} order by r.version desc limit 1
            """;

    public Sql About(Sql place, string member) =>
        $"select topic from gathering where substr({place}, 1, 3) = {PlacePrefix} and id = substr({place}, 21)";

    public Sql NodeOf(Sql place) =>
        $"select node from gathering where substr({place}, 1, 3) = {PlacePrefix} and id = substr({place}, 21)";

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(PlacePrefix, StringComparison.Ordinal) ? PathOf(place[GatheringAt..]) : null;

    /// <summary>The page that says what a gathering's people said, and what became of it.</summary>
    public static string PathOf(string gathering) => $"/discussion/{gathering}";

    internal static Sql Attended(string gathering) =>
        $"""
            select distinct a.member from attendance_mark a join member m on m.id = a.member
            where a.gathering = {gathering}
            """;

    /// <param name="news">Names what is new. The same news is told once.</param>
    internal static Sql Add(string gathering, string opinion, string news, DateTimeOffset at, bool rings)
    {
        var place = $"{PlacePrefix}{opinion}-{gathering}";
        Sql members = $"""
            {Attended(gathering)} and exists (select 1 from gathering g where g.id = {gathering} and g.trial = 0)
                and not exists (select 1 from opinion o join opinion_round r on r.gathering = o.gathering
                    and r.number = o.round
                    where o.gathering = {gathering} and o.id = {opinion} and r.stage <> {RoundStage.Published})
            """;
        Sql never = $"cast(null as bigint)";
        return InboxLines.Add(members, $"{place}.{news}", Urgency.Soon, place, at, rings ? null : never);
    }
}
