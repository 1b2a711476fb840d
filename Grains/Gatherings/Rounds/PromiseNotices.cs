namespace Grains.Gatherings;

/// <summary>
/// Inbox notifications about an officer's reply to an opinion, and about the outcome of a promise made in such a reply.
/// They go to everybody who attended the gathering, because Hub does not know who wrote the opinion. The SQL fragments
/// are embedded in the inbox's query, in which <c>i</c> is the inbox row.
/// </summary>
public sealed class PromiseNotices : IFeature, INoticeTarget, IWaitingPlace
{
    /// <summary>
    /// An inbox row names its subject (its "place") by this prefix, the opinion's 16 digits, a hyphen and the
    /// gathering's id.
    /// </summary>
    private const string PlacePrefix = "pm-";

    /// <summary>Where the gathering's id begins in a place. SQL counts from 1, so it has 21 there.</summary>
    private const int GatheringAt = 20;

    public string Prefix => PlacePrefix;

    public NoticeKind Kind => NoticeKind.Promise;

    private static Sql IsOfPlace =>
        $"substr(i.place, 1, 3) = {PlacePrefix} and o.gathering = substr(i.place, 21) and o.id = substr(i.place, 4, 16)";

    /// <summary>Selects the opinion's text as the title. A hidden opinion yields none, and so is not listed.</summary>
    public Sql Title(string member, DateTimeOffset now) =>
        $"select o.text from opinion o where {IsOfPlace} and o.hidden_by is null";

    /// <summary>Selects the notification's wording: the promise's outcome, or else the kind of the reply.</summary>
    public Sql Variant(string member) =>
        $"""
            select coalesce('outcome' || r.outcome, r.kind) from opinion o
            join opinion_reply r on r.gathering = o.gathering and r.opinion = o.id
            where {IsOfPlace} order by r.version desc limit 1
            """;

    /// <summary>Selects the meeting's topic. <see cref="NodeOf"/> selects its organisation.</summary>
    public Sql About(Sql place, string member) =>
        $"select topic from gathering where substr({place}, 1, 3) = {PlacePrefix} and id = substr({place}, 21)";

    public Sql NodeOf(Sql place) =>
        $"select node from gathering where substr({place}, 1, 3) = {PlacePrefix} and id = substr({place}, 21)";

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(PlacePrefix, StringComparison.Ordinal) ? PathOf(place[GatheringAt..]) : null;

    /// <summary>The page that shows a gathering's opinions with their replies.</summary>
    public static string PathOf(string gathering) => $"/discussion/{gathering}";

    internal static Sql Attended(string gathering) =>
        $"""
            select distinct a.member from attendance_mark a join member m on m.id = a.member
            where a.gathering = {gathering}
            """;

    /// <summary>
    /// Adds the notification to every attendee's inbox, and with <paramref name="rings"/> also sends it to their phones.
    /// <paramref name="news"/> identifies it, so that it is added only once.
    /// </summary>
    internal static Sql Add(string gathering, string opinion, string news, DateTimeOffset at, bool rings)
    {
        var place = $"{PlacePrefix}{opinion}-{gathering}";
        // Nobody is notified in a trial (practice run), or while the round's result is unpublished.
        Sql members = $"""
            {Attended(gathering)} and exists (select 1 from gathering g where g.id = {gathering} and g.trial = 0)
                and not exists (select 1 from opinion o join opinion_round r on r.gathering = o.gathering
                    and r.number = o.round
                    where o.gathering = {gathering} and o.id = {opinion} and r.stage <> {RoundStage.Published})
            """;

        // "turn" is when the phone may ring: by default at once, and never if it is an SQL null.
        Sql never = $"cast(null as bigint)";
        return InboxLines.Add(members, $"{place}.{news}", Urgency.Soon, place, at, turn: rings ? null : never);
    }
}
