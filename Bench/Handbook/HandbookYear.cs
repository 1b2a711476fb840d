using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Bench.Handbook;

/// <summary>
/// Last year of a committee, written as rows: branches of 50, whose signed meetings have three items of 300 characters
/// each.
/// </summary>
/// <param name="FirstPhotos">In the first branch's records.</param>
/// <param name="Photos">In those of each other branch.</param>
internal sealed record HandbookYear(int Branches, int Meetings, int FirstPhotos, int Photos)
{
    public const string Committee = "b-0";
    public const string FirstBranch = "b-1";

    private const int Members = 50;
    private const int Present = 45;
    private const int Items = 3;
    private const int MinPrintBytes = 100_000;
    private const string Sentence = "同志们结合岗位交流了学习体会，并对下一步的工作提出了具体意见。";

    private static readonly HubCalendar Calendar = new();
    private static readonly GatheringType[] Kinds =
    [
        GatheringType.ThemeDay,
        GatheringType.Lesson,
        GatheringType.BranchMeeting,
    ];
    private static readonly JsonSerializerOptions Stored = new(JsonSerializerDefaults.Web);

    public DateOnly First { get; } = new(Calendar.DateOf(TestDate.Now).Year - 1, 1, 1);

    /// <summary>Answers the tokens of the committee's secretary and of the first branch's.</summary>
    public async Task<string[]> FillAsync(HubDatabase database, CancellationToken cancellation)
    {
        var clock = new ShiftedClock();
        clock.Advance(Calendar.At(First, TimeOnly.MinValue) - clock.GetUtcNow());
        await new RosterWriter(database, clock).ImportAsync(Plan(), null, cancellation);
        for (var nth = 0; nth < Meetings; nth++)
        {
            await HoldAsync(database, nth, cancellation);
        }

        await database.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            select g.id, m.id, m.name, g.node_name, m.category, m.relation, 1, 1 from gathering g
                join member m on m.node = g.node
            """,
            cancellation
        );
        await database.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at)
            select r.gathering, r.member, 1, g.opened_at from roster_line r join gathering g on g.id = r.gathering
            where r.member not like '%7'
            """,
            cancellation
        );
        await database.Execute(
            $"""
            insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties, expected,
                present, tallied)
            select id, node, node, type, opened_at, closed_at, 1, 1, '', {Members}, {Present}, 1 from gathering
            """,
            cancellation
        );
        await SignAsync(database, cancellation);
        return await Provision.SignInAsync(database, [MemberOf(0, 0), MemberOf(1, 0)]);
    }

    public static string PhotoOf(int branch, int nth) => $"p-{branch}-{nth}";

    public string MeetingOf(int branch, int photo) => $"g-{photo % Meetings}-b-{branch}";

    /// <summary>Throws unless the handbook holds the text of every meeting. Answers how many different photos it shows.</summary>
    public int Check(Stream book)
    {
        using var package = new ZipArchive(book);
        using var text = new StreamReader(package.GetEntry("word/document.xml")!.Open());
        var found = text.ReadToEnd().AsSpan().Count(Gist);
        if (found != Meetings * Items)
        {
            throw new InvalidOperationException($"A handbook holds {found} items instead of {Meetings * Items}.");
        }

        return package
            .Entries.Where(static it =>
                it.Name.StartsWith("image", StringComparison.Ordinal) && it.Length > MinPrintBytes
            )
            .DistinctBy(static it => it.Crc32)
            .Count();
    }

    private static string Gist => string.Concat(Enumerable.Repeat(Sentence, 10));

    private static string MemberOf(int branch, int nth) => $"m-{branch}-{nth}";

    private static string NameOf(int branch, int nth) => $"{(char)('赵' + nth)}{(char)('建' + branch)}国";

    private RosterPlan Plan()
    {
        int[] nodes = [.. Enumerable.Range(0, Branches + 1)];
        return new RosterPlan(
            [
                new RosterNode(Committee, null, NodeKind.Committee, "集团党委", $"/{Committee}/"),
                .. nodes
                    .Skip(1)
                    .Select(static it => new RosterNode(
                        $"b-{it}",
                        Committee,
                        NodeKind.Branch,
                        $"第{it}党支部",
                        $"/{Committee}/b-{it}/"
                    )),
            ],
            [
                .. from node in nodes
                from nth in Enumerable.Range(0, node == 0 ? 1 : Members)
                select new RosterMember(
                    MemberOf(node, nth),
                    RegistrationNumber.Mint(110_101, 2020, 1, (node * Members) + nth + 1),
                    NameOf(node, nth),
                    Category.Full,
                    Relation.Registered,
                    $"b-{node}",
                    new DateOnly(2010, 7, 1),
                    null,
                    "bench",
                    false
                ),
            ],
            [.. nodes.Select(static it => new RosterOffice(MemberOf(it, 0), Role.Secretary, $"b-{it}"))]
        );
    }

    private async Task HoldAsync(HubDatabase database, int nth, CancellationToken cancellation)
    {
        var at = Calendar.At(First.AddDays(1 + (nth * 360 / Meetings)), new TimeOnly(14, 0));
        var (end, prefix) = (at.AddHours(1), $"g-{nth}-");
        var proceedings = JsonSerializer.Serialize(
            Proceedings.None with
            {
                Agenda = [.. Enumerable.Range(1, Items).Select(static it => new AgendaItem($"第{it}项议题"))],
            },
            Stored
        );
        await database.Execute(
            $"""
            insert into gathering (id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name,
                opens_at, summoned_at, state, opened_at, closes_at, closed_at, slow_seconds, epoch, head, fence, alive_at,
                frozen, place, proceedings)
            select {prefix} || n.id, n.id, n.path, n.name, 1, {Kinds[
                nth % Kinds.Length
            ]}, '学习贯彻会议精神', 0, m.id, m.name,
                {at}, {at}, 'Signed', {at}, {end}, {end}, 0, '', 1, 0, {end}, 1, '三楼会议室', {proceedings}
            from node n join office o on o.node = n.id join member m on m.id = o.member where n.parent = {Committee}
            """,
            cancellation
        );
        for (var item = 1; item <= Items; item++)
        {
            await database.Execute(
                $"insert into agenda_gist (gathering, item, text) select id, {item}, {Gist} from gathering where opened_at = {at}",
                cancellation
            );
        }
    }

    private async Task SignAsync(HubDatabase database, CancellationToken cancellation)
    {
        var meetings = await database.Query<(string Id, string Node, DateTimeOffset At)>(
            $"select id, node, opened_at from gathering",
            cancellation
        );
        var rows = meetings.Select(it =>
        {
            var (branch, end) = (int.Parse(it.Node.AsSpan(2), CultureInfo.InvariantCulture), it.At.AddHours(1));
            var body = JsonSerializer.Serialize(BodyOf(branch, it.Id, it.At, end), Stored);
            return new object?[] { it.Id, 2L, end.Ms(), body, MemberOf(branch, 0), NameOf(branch, 0), end.Ms() };
        });
        await database.WriteAsync(
            async (connection, transaction) =>
            {
                var table = new BulkTable(
                    "minutes",
                    "gathering, version, at, body, signed_by, signed_by_name, signed_at"
                );
                await database.Bulk.WriteAsync(connection, transaction, table, rows, cancellation);
                return true;
            },
            cancellation
        );
    }

    private MinutesBody BodyOf(int branch, string meeting, DateTimeOffset at, DateTimeOffset end)
    {
        var counts = new Counts(Members, Present, 0, 0, Members, 0);
        var people = Enumerable
            .Range(0, Members)
            .Select(nth => new MinutesPerson(
                MemberOf(branch, nth),
                NameOf(branch, nth),
                Capacity.Member,
                nth % 10 == 7 ? Presence.Absent : Presence.Present,
                false,
                false
            ));
        var photos = Enumerable
            .Range(0, branch == 1 ? FirstPhotos : Photos)
            .Where(nth => MeetingOf(branch, nth) == meeting)
            .Select(nth => new RecordField($"photo/{PhotoOf(branch, nth)}", $"IMG_{nth}.jpg"));
        return new MinutesBody(
            counts,
            at,
            end,
            [],
            "",
            new MinutesRecord(counts, [.. people], []) { Fields = [.. photos] }
        );
    }
}
