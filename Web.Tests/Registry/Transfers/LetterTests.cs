using System.Buffers.Text;
using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Web.Tests.Support;

namespace Web.Tests.Registry;

/// <summary>Two installations side by side, each with its own database, whose operators have exchanged cards.</summary>
[Trait("Database", "Both")]
public sealed class LetterTests(LetterTests.Pair pair) : IClassFixture<LetterTests.Pair>
{
    private HubServer Source => pair.Source;

    private HubServer Target => pair.Target;

    [Fact]
    public async Task A_member_moves_to_another_installation_by_letter_and_receipt_and_neither_sees_anything_else_of_the_other()
    {
        var (stays, there) = (await Source.AddMemberAsync(), await Target.AddMemberAsync());
        var (gathering, moves) = (await Source.OpenAsync("只在甲方"), await Source.AddMemberAsync());
        var (id, letter) = await IssueAsync(moves);

        var read = (await PostAsync(Target, Tenant.OfficerAbove, "/api/letters/read", new { text = letter }))
            .Expect(HttpStatusCode.OK)
            .Json;
        Assert.Equal(
            ["name", "member", "category", "source", "target", "reason", "number", "until"],
            JsonElement
                .Parse(Body(letter))
                .GetProperty("letter")
                .EnumerateObject()
                .Select(static it => it.Name)
                .Except(["joined"])
        );
        Assert.Equal(moves.Name, read.GetProperty("letter").GetProperty("name").GetString());
        (await TakeAsync(Target, Tenant.Officer, letter)).Expect(HttpStatusCode.Forbidden, "letter.committee");
        var arrival = Case(await TakeAsync(Target, Tenant.OfficerAbove, letter));
        Assert.Equal(arrival, Case(await TakeAsync(Target, Tenant.OfficerAbove, letter)));
        Assert.Null(await LinkAsync(Target, Tenant.Officer, arrival));
        await AdvanceAsync(Target, Tenant.Officer, arrival, "targetCommitteeReceived");
        var receipt = (await LinkAsync(Target, Tenant.Officer, arrival))!;
        Assert.Equal(id, Case(await TakeAsync(Source, Tenant.OfficerAbove, receipt)));

        Assert.Equal(
            ($"{Tenant.Branch} Registered", "x-outside Unknown"),
            (await StandingAsync(Target, moves.Number), await StandingAsync(Source, moves.Number))
        );
        var (atSource, atTarget) = (await EverythingAsync(Source), await EverythingAsync(Target));
        Assert.All([stays.Number, stays.Id, moves.Id, gathering, "只在甲方", "私人备注"], known =>
            Assert.True(atSource.Contains(known) && !atTarget.Contains(known), known)
        );
        Assert.All([there.Number, there.Id, arrival], known =>
            Assert.True(atTarget.Contains(known) && !atSource.Contains(known), known)
        );
        using var crossing = Target.Anonymous();
        crossing.Token = (await Source.CallAsync(Tenant.Officer)).Token;
        (await crossing.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_branch_that_declines_returns_a_receipt_with_its_reason_and_the_member_stays_at_the_source()
    {
        var moves = await Source.AddMemberAsync();
        var (id, letter) = await IssueAsync(moves);
        var arrival = Case(await TakeAsync(Target, Tenant.OfficerAbove, letter));
        await ReturnAsync(Target, Tenant.Officer, arrival);

        Case(await TakeAsync(Source, Tenant.OfficerAbove, (await LinkAsync(Target, Tenant.Officer, arrival))!));

        Assert.Equal(
            "Returned 档案未到",
            await Database(Source).First<string>($"select state || ' ' || why from transfer where id = {id}")
        );
        Assert.Equal(
            ("x-outside Unknown", $"{Tenant.Branch} Registered"),
            (await StandingAsync(Target, moves.Number), await StandingAsync(Source, moves.Number))
        );
    }

    [Fact]
    public async Task A_number_that_is_somebody_elses_at_the_target_is_replaced_and_a_second_letter_finds_the_same_member()
    {
        var (moves, there) = (await Source.AddMemberAsync(), await Target.AddMemberAsync());
        var (id, _) = await IssueAsync(moves);
        var shared = RegistrationNumber.Mint(310_101, 2001, 1, 7);
        await Database(Source).Execute($"update member set number = {shared} where id = {moves.Id}");
        await Database(Target).Execute($"update member set number = {shared} where id = {there.Id}");

        var arrival = Case(
            await TakeAsync(Target, Tenant.OfficerAbove, (await LinkAsync(Source, Tenant.OfficerAbove, id))!)
        );

        var (member, number) = await Database(Target)
            .First<(string, string)>(
                $"select m.id, m.number from transfer t join member m on m.id = t.member where t.id = {arrival}"
            );
        Assert.True(member != there.Id && number != shared);

        await AdvanceAsync(Target, Tenant.Officer, arrival, "targetCommitteeReceived");
        Assert.Equal(
            number,
            (await PostAsync(Target, Tenant.Officer, $"/api/members/{member}/code", new { }))
                .Json.GetProperty("number")
                .GetString()
        );
        await ReturnAsync(Source, Tenant.OfficerAbove, id);
        await Database(Source).Execute($"update member set number = {moves.Number} where id = {moves.Id}");
        var (again, _) = await IssueAsync(moves);
        await Database(Source).Execute($"update member set number = {shared} where id = {moves.Id}");
        (await TakeAsync(Target, Tenant.OfficerAbove, (await LinkAsync(Source, Tenant.OfficerAbove, again))!)).Expect(
            HttpStatusCode.Conflict,
            "letter.registered"
        );
    }

    [Fact]
    public async Task A_member_who_got_another_number_on_arrival_leaves_under_the_first_one()
    {
        var moves = await Source.AddMemberAsync();
        var (earlier, _) = await IssueAsync(moves);
        await ReturnAsync(Source, Tenant.OfficerAbove, earlier);
        var first = RegistrationNumber.Mint(310_101, 2001, 1, 8);
        await Database(Source)
            .Execute($"update signed_letter set theirs = 't-theirs', number = {first} where transfer = {earlier}");

        var (_, letter) = await IssueAsync(moves);

        Assert.Equal(first, JsonElement.Parse(Body(letter)).GetProperty("letter").GetProperty("member").GetString());
    }

    [Fact]
    public async Task A_letter_that_has_left_is_not_withdrawn_and_its_acceptance_counts_even_after_the_case_was_returned()
    {
        var moves = await Source.AddMemberAsync();
        var (id, letter) = await IssueAsync(moves);
        var arrival = Case(await TakeAsync(Target, Tenant.OfficerAbove, letter));
        await AdvanceAsync(Target, Tenant.Officer, arrival, "targetCommitteeReceived");
        var receipt = (await LinkAsync(Target, Tenant.Officer, arrival))!;

        (await PostAsync(Source, moves, $"/api/transfers/{id}/withdraw", new { requestId = Moves.Request() })).Expect(
            HttpStatusCode.Conflict,
            "letter.out"
        );
        await ReturnAsync(Source, Tenant.OfficerAbove, id);
        (await TakeAsync(Source, Tenant.Officer, receipt)).Expect(HttpStatusCode.Forbidden, "transfer.hands");
        Assert.Equal(
            (id, id),
            (
                Case(await TakeAsync(Source, Tenant.OfficerAbove, receipt)),
                Case(await TakeAsync(Source, Tenant.OfficerAbove, receipt))
            )
        );

        Assert.Equal(
            ($"{Tenant.Branch} Registered", "x-outside Unknown"),
            (await StandingAsync(Target, moves.Number), await StandingAsync(Source, moves.Number))
        );
    }

    [Theory]
    [InlineData(0, HttpStatusCode.OK)]
    [InlineData(1, HttpStatusCode.Conflict)]
    public async Task A_late_receipt_counts_unless_the_member_has_come_back_on_a_later_day(
        int days,
        HttpStatusCode answer
    )
    {
        var moves = await Source.AddMemberAsync();
        var (back, _) = await IssueAsync(moves);
        await ReturnAsync(Source, Tenant.OfficerAbove, back);
        var (id, letter) = await IssueAsync(moves);
        await ReturnAsync(Source, Tenant.OfficerAbove, id);
        var arrival = Case(await TakeAsync(Target, Tenant.OfficerAbove, letter));
        await AdvanceAsync(Target, Tenant.Officer, arrival, "targetCommitteeReceived");
        var accepted = await Database(Target)
            .First<DateTimeOffset>($"select accepted_at from transfer where id = {arrival}");
        await Database(Source)
            .Execute($"update transfer set kind = 'In', accepted_at = {accepted.AddDays(days)} where id = {back}");

        (await TakeAsync(Source, Tenant.OfficerAbove, (await LinkAsync(Target, Tenant.Officer, arrival))!)).Expect(
            answer
        );
    }

    [Fact]
    public async Task A_letter_that_is_changed_or_expired_or_shown_to_another_installation_opens_no_case()
    {
        var (id, letter) = await IssueAsync(await Source.AddMemberAsync());
        var changed =
            $"{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(Body(letter).Replace("Full", "Probationary", StringComparison.Ordinal)))}.{letter.Split('.')[^1]}";
        await Database(Source)
            .Execute($"update transfer set letter_until = {Source.Clock.GetUtcNow().AddDays(-2)} where id = {id}");

        (await TakeAsync(Target, Tenant.OfficerAbove, changed)).Expect(HttpStatusCode.BadRequest, "letter.forged");
        (await TakeAsync(Source, Tenant.OfficerAbove, letter)).Expect(HttpStatusCode.BadRequest, "letter.stranger");
        (await TakeAsync(Target, Tenant.OfficerAbove, (await LinkAsync(Source, Tenant.OfficerAbove, id))!)).Expect(
            HttpStatusCode.Conflict,
            "letter.expired"
        );
    }

    private async Task<(string Id, string Letter)> IssueAsync(Person member)
    {
        var id = Moves.NewId("t-");
        (
            await PostAsync(
                Source,
                member,
                "/api/transfers",
                new
                {
                    requestId = Moves.Request(),
                    id,
                    place = "乙方一支部",
                    reason = "work",
                    note = "私人备注",
                }
            )
        ).Expect(HttpStatusCode.Created);
        await AdvanceAsync(Source, Tenant.Officer, id, "submitted");
        await AdvanceAsync(Source, Tenant.OfficerAbove, id, "sourceBranchOk", "甲字 12 号");
        (
            await PostAsync(
                Source,
                Tenant.OfficerAbove,
                $"/api/transfers/{id}/letter",
                new { requestId = Moves.Request(), partner = pair.TargetId }
            )
        ).Expect(HttpStatusCode.NoContent);
        return (id, (await LinkAsync(Source, member, id))!);
    }

    private static string Body(string link) =>
        Encoding.UTF8.GetString(Base64Url.DecodeFromChars(link.Split('#')[1].Split('.')[0]));

    private static string Case(Reply taken) =>
        taken.Expect(HttpStatusCode.OK).Json.GetProperty("transfer").GetString()!;

    private static HubDatabase Database(HubServer hub) => hub.Services.GetRequiredService<HubDatabase>();

    private static Task<string?> StandingAsync(HubServer hub, string number) =>
        Database(hub).First<string>($"select node || ' ' || relation from member where number = {number}");

    private static Task<Reply> TakeAsync(HubServer hub, Person officer, string text) =>
        PostAsync(
            hub,
            officer,
            "/api/letters/take",
            new
            {
                requestId = Moves.Request(),
                text,
                target = Tenant.Branch,
            }
        );

    private static async Task AdvanceAsync(
        HubServer hub,
        Person officer,
        string id,
        string from,
        string? letter = null
    ) =>
        (
            await PostAsync(
                hub,
                officer,
                $"/api/transfers/{id}/advance",
                new
                {
                    requestId = Moves.Request(),
                    from,
                    letter,
                }
            )
        ).Expect(HttpStatusCode.OK);

    private static async Task ReturnAsync(HubServer hub, Person officer, string id) =>
        (
            await PostAsync(
                hub,
                officer,
                $"/api/transfers/{id}/return",
                new { requestId = Moves.Request(), why = "档案未到" }
            )
        ).Expect(HttpStatusCode.OK);

    private static async Task<string?> LinkAsync(HubServer hub, Person reader, string id)
    {
        using var caller = await hub.CallAsync(reader);
        return (await caller.GetAsync($"/api/transfers/{id}/letter"))
            .Expect(HttpStatusCode.OK)
            .Json.TryGetProperty("link", out var link)
            ? link.GetString()
            : null;
    }

    private static async Task<Reply> PostAsync(HubServer hub, Person person, string path, object body)
    {
        using var caller = await hub.CallAsync(person);
        return await caller.PostAsync(path, JsonSerializer.Serialize(body));
    }

    /// <summary>Every text in the database.</summary>
    private static async Task<HashSet<string>> EverythingAsync(HubServer hub)
    {
        using var lease = await Database(hub).ReadAsync(default);
        await using var moment = await Database(hub).SnapshotAsync(lease.Connection, default);
        var texts = new HashSet<string>();
        foreach (var table in await Schema.ReadAsync(Database(hub), moment))
        {
            texts.UnionWith(
                (
                    await Dapper.SqlMapper.QueryAsync(
                        lease.Connection,
                        $"select * from \"{table.Key}\"",
                        transaction: moment
                    )
                ).SelectMany(static row => ((IDictionary<string, object?>)row).Values.OfType<string>())
            );
        }

        return texts;
    }

    public sealed class Pair : IAsyncLifetime
    {
        public HubServer Source { get; } = new();
        public HubServer Target { get; } = new();
        public string TargetId { get; private set; } = "";

        public async Task InitializeAsync()
        {
            await Source.InitializeAsync();
            await Target.InitializeAsync();
            foreach (var (from, to) in new[] { (Source, Target), (Target, Source) })
            {
                using var shows = await from.OperatorAsync(Duty.Security);
                using var adds = await to.OperatorAsync(Duty.Security);
                var own = (await shows.GetAsync("/api/admin/partners")).Json;
                (
                    await adds.PostAsync(
                        "/api/admin/partners",
                        JsonSerializer.Serialize(new { card = own.GetProperty("card").GetString() })
                    )
                ).Expect(HttpStatusCode.NoContent);
                TargetId = own.GetProperty("fingerprint").GetString()!;
            }
        }

        public async Task DisposeAsync()
        {
            await Source.DisposeAsync();
            await Target.DisposeAsync();
        }
    }
}
