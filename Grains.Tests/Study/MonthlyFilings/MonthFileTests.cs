using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Modules.Registry;
using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

/// <summary>The file that leaves the hub, byte by byte, and the places of a month.</summary>
public sealed class MonthFileTests
{
    private static readonly Month October = Month.Parse("2026-10")!.Value;
    private static readonly HubCalendar Calendar = new();

    private static readonly MonthRow[] Rows =
    [
        new("2026-10", "m-1", "2026-10", Day(1), Day(31), "b-3", "b-1", "b-2", 22, 40, 37, 3, 0, 5, 6, 1, 2, 2),
        new(
            "2026-10",
            "m-2",
            "2026-09",
            new DateOnly(2026, 9, 1),
            new DateOnly(2026, 9, 30),
            "b-3",
            "b-1",
            "b-2",
            1,
            0,
            0,
            -1,
            0,
            0,
            0,
            0,
            0,
            0
        ),
        new("2026-10", "m-2", "2026-10", Day(1), Day(14), "b-4", "b-1", "b-2", 9, 0, 0, 0, 0, 0, 0, 0, 1, 1),
        new("2026-10", "m-2", "2026-10", Day(15), Day(31), "b-3", "b-1", "b-2", 11, 0, 0, 0, 0, 0, 0, 0, 1, null),
    ];

    private static readonly MonthHead Head = new(
        October,
        FilingTo.County,
        "b-2",
        new string('0', 64),
        [new("2026-10", 2, 1, 42, 40, 37, 3, 0, 5, 6, 1, 4, 3), new("2026-09", 1, 0, 1, 0, 0, -1, 0, 0, 0, 0, 0, 0)]
    );

    [Fact]
    public async Task The_file_of_a_month_is_these_bytes() =>
        Assert.Equal(
            """
            {"addressee":"b-2","lines":[
            {"member":"m-1","periods":[{"figures":{"articles":0,"attended":2,"columns":40,"days":22,"expected":2,"items":37,"lessons":5,"reflections":3,"spoke":1,"suggestions":6},"from":"2026-10-01","place":"b-3","to":"2026-10-31"}]},
            {"adjustments":[{"figures":{"days":1,"reflections":-1},"month":"2026-09"}],"member":"m-2","periods":[
            {"figures":{"articles":0,"attended":1,"columns":0,"days":9,"expected":1,"items":0,"lessons":0,"reflections":0,"spoke":0,"suggestions":0},"from":"2026-10-01","place":"b-4","to":"2026-10-14"},
            {"figures":{"articles":0,"attended":"disputed","columns":0,"days":11,"expected":1,"items":0,"lessons":0,"reflections":0,"spoke":0,"suggestions":0},"from":"2026-10-15","place":"b-3","to":"2026-10-31"}]}],
            "month":"2026-10","previous":"0000000000000000000000000000000000000000000000000000000000000000","sums":[
            {"disputed":1,"figures":{"articles":0,"attended":3,"columns":40,"days":42,"expected":4,"items":37,"lessons":5,"reflections":3,"spoke":1,"suggestions":6},"members":2,"month":"2026-10"},
            {"disputed":0,"figures":{"articles":0,"attended":0,"columns":0,"days":1,"expected":0,"items":0,"lessons":0,"reflections":-1,"spoke":0,"suggestions":0},"members":1,"month":"2026-09"}]}
            """.ReplaceLineEndings(""),
            await WriteAsync(Rows)
        );

    [Fact]
    public async Task It_is_canonical_JSON_and_ends_where_the_policy_asks_for_sums_only()
    {
        var text = await WriteAsync(Rows);
        Assert.Equal(Canonical(JsonNode.Parse(text)!), text);
        var sums = await WriteAsync(null);
        Assert.Equal(Canonical(JsonNode.Parse(sums)!), sums);
        Assert.DoesNotContain("m-1", sums, StringComparison.Ordinal);
        var notice = MonthFile.Notice(Head, "ab");
        Assert.Equal(Canonical(JsonNode.Parse(notice)!), notice);
    }

    [Fact]
    public async Task A_month_that_was_frozen_before_lessons_were_counted_keeps_its_bytes()
    {
        using var file = new MemoryStream();
        await MonthFile.Write(file, Head with { Format = 1 }, Rows.ToAsyncEnumerable(), default);
        Assert.Equal(
            Regex.Replace(await WriteAsync(Rows), ""","(lessons|suggestions)":\d""", ""),
            Encoding.UTF8.GetString(file.ToArray())
        );
    }

    [Fact]
    public void A_member_who_moved_has_two_periods_and_with_an_activity_card_the_hosts_place_counts()
    {
        MonthStay home = Stay("b-home", MembershipKind.Home, "2026-01-01", null);
        Assert.Equal([Span(1, 31, "b-home")], MonthPlaces.Spans(October, [home], Calendar));
        Assert.Equal(
            [Span(1, 14, "b-home"), Span(15, 31, "b-new")],
            MonthPlaces.Spans(
                October,
                [home with { Until = At("2026-10-15") }, Stay("b-new", MembershipKind.Home, "2026-10-15", null)],
                Calendar
            )
        );
        Assert.Equal(
            [Span(1, 9, "b-home"), Span(10, 19, "b-host"), Span(20, 31, "b-home")],
            MonthPlaces.Spans(
                October,
                [home, Stay("b-host", MembershipKind.Card, "2026-10-10", "2026-10-20")],
                Calendar
            )
        );
        Assert.Equal(
            [Span(1, 31, "b-host")],
            MonthPlaces.Spans(October, [home, Stay("b-host", MembershipKind.Card, "2026-09-10", null)], Calendar)
        );
        // Who came in the middle of the month has no days before.
        Assert.Equal(
            [Span(15, 31, "b-new")],
            MonthPlaces.Spans(October, [Stay("b-new", MembershipKind.Home, "2026-10-15", null)], Calendar)
        );
    }

    [Fact]
    public void A_line_goes_to_the_centre_and_to_the_county_or_where_there_is_none_to_the_nearest_committee()
    {
        var nodes = new MonthNode[]
        {
            new("b-1", NodeKind.Committee, "/b-1/", null, false),
            new("b-2", NodeKind.Committee, "/b-1/b-2/", "110108", false),
            new("b-3", NodeKind.Committee, "/b-1/b-2/b-3/", null, false),
            new("b-4", NodeKind.Branch, "/b-1/b-2/b-3/b-4/", null, false),
            new("b-5", NodeKind.Committee, "/b-1/b-5/", null, false),
            new("b-6", NodeKind.Branch, "/b-1/b-5/b-6/", null, false),
            new("b-7", NodeKind.Branch, "/b-1/b-7/", null, false),
        }.ToDictionary(static node => node.Id);
        Assert.Equal(("b-1", "b-2"), MonthPlaces.Addressees("b-4", nodes));
        Assert.Equal(("b-1", "b-5"), MonthPlaces.Addressees("b-6", nodes));
        Assert.Equal(("b-1", "b-1"), MonthPlaces.Addressees("b-7", nodes));
    }

    private static async Task<string> WriteAsync(MonthRow[]? rows)
    {
        using var stream = new MemoryStream();
        await MonthFile.Write(stream, Head, rows?.ToAsyncEnumerable(), default);
        return Encoding.UTF8.GetString(stream.ToArray());
    }

    /// <summary>RFC 8785 for what these files hold: sorted names, whole numbers, no spaces.</summary>
    private static string Canonical(JsonNode node) =>
        node switch
        {
            JsonObject it => "{"
                + string.Join(
                    ',',
                    it.OrderBy(static part => part.Key, StringComparer.Ordinal)
                        .Select(static part => $"\"{part.Key}\":{Canonical(part.Value!)}")
                )
                + "}",
            JsonArray it => "[" + string.Join(',', it.Select(static part => Canonical(part!))) + "]",
            _ => node.ToJsonString(),
        };

    private static DateOnly Day(int day) => new(2026, 10, day);

    private static MonthSpan Span(int from, int to, string node) => new(Day(from), Day(to), node);

    private static DateTimeOffset At(string day) => Calendar.At(DateOnly.Parse(day, null), new TimeOnly(10, 0));

    private static MonthStay Stay(string node, MembershipKind kind, string since, string? until) =>
        new("m-1", node, kind, At(since), until is null ? null : At(until));
}
