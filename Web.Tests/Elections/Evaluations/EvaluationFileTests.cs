using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Elections;

/// <summary>An evaluation that was held on paper before Hub, and its Word files.</summary>
[Trait("Database", "Both")]
public sealed class EvaluationFileTests(HubServer hub) : IClassFixture<HubServer>
{
    private int Year => new HubCalendar().DateOf(hub.Clock.GetUtcNow()).Year - 1;

    [Fact]
    public async Task Last_Decembers_evaluation_has_the_people_of_that_day_and_a_member_gets_only_their_own_page()
    {
        var chair = await hub.AddSecretaryAsync();
        var (best, namesake, leaver, arrival, probationer) = (
            await Add(),
            await Add(),
            await Add(),
            await Add(),
            await Add()
        );
        var (database, held) = (hub.Services.GetRequiredService<HubDatabase>(), new DateOnly(Year, 12, 18));
        await database.Execute(
            $"update member set name = {best.Name}, joined_on = '2001-07-01' where id = {namesake.Id}"
        );
        await database.Execute($"update member set arrived_on = {held.AddDays(1)} where id = {arrival.Id}");
        await database.Execute($"update member set joined_on = {held.AddMonths(-3)} where id = {probationer.Id}");
        await hub.DoAsync(
            Tenant.OfficerAbove,
            "/api/roster/end",
            new
            {
                requestId = Moves.Request(),
                members = new[] { leaver.Id },
                why = "transferredOut",
                day = held.AddDays(5),
            }
        );

        await Start(chair, held.AddYears(-1), "evaluation.held-on");
        await Start(chair, held.AddYears(2), "evaluation.held-on");
        var path = $"/api/evaluations/{(await Start(chair, held)).Json.GetProperty("id")}";
        await hub.DoAsync(chair, $"{path}/close", new { requestId = Moves.Request(), uncounted = true });
        await Grade(chair, path, probationer, "evaluation.not-listed");
        await Grade(chair, path, best);

        using var draft = await WordFile.GetAsync(hub, chair, $"{path}/summary.docx");
        using var early = await WordFile.GetAsync(hub, best, $"{path}/forms.docx");
        Assert.Equal(["草稿，等次尚未告知本人"], draft.Styled("Mark"));
        Assert.Contains("尚未评定1人", draft.Text, StringComparison.Ordinal);
        Assert.Contains("评定等次|", early.Rows);

        await Grade(Tenant.OfficerAbove, path, best);
        await hub.DoAsync(chair, $"{path}/release", new { requestId = Moves.Request() });
        using var summary = await WordFile.GetAsync(hub, chair, $"{path}/summary.docx");
        using var forms = await WordFile.GetAsync(hub, chair, $"{path}/forms.docx");
        using var own = await WordFile.GetAsync(hub, best, $"{path}/forms.docx");

        Assert.Empty(summary.Styled("Mark"));
        Assert.Contains($"{Year}年度：应参加5人，测评表份数未记录。", summary.Lines);
        Assert.EndsWith($"评议日期|{Year}年12月18日", summary.Rows[0], StringComparison.Ordinal);
        Assert.Equal("评定结果|优秀1人，合格3人，基本合格0人，不合格0人。预备党员1人，不评定等次。", summary.Rows[1]);
        Assert.Equivalent(
            new[]
            {
                $"{chair.Name}|合格||",
                $"{best.Name}（2019年入党）|优秀||",
                $"{best.Name}（2001年入党）|合格||",
                $"{leaver.Name}|合格||",
                $"{probationer.Name}|不定等次||预备党员",
            },
            summary.Rows.Skip(3).Select(static it => it.Split('|', 2)[1]),
            strict: true
        );
        Assert.Equal((5, 1), (forms.Styled("Title").Length, own.Styled("Title").Length));
        Assert.Contains("评定等次|优秀", own.Rows);
        Assert.Contains("支委会研究", own.Lines);
        Assert.Equal("request.not-found", (await hub.GetAsync(best, $"{path}/forms.docx?member={chair.Id}")).Rule);

        Task<Person> Add() => hub.AddMemberAsync(chair.Node);
    }

    private Task<Reply> Start(Person by, DateOnly heldOn, string? refused = null) =>
        hub.DoAsync(
            by,
            $"/api/nodes/{by.Node}/evaluations",
            new
            {
                requestId = Moves.Request(),
                year = Year,
                onPaper = true,
                heldOn,
            },
            refused
        );

    private Task<Reply> Grade(Person by, string path, Person excellent, string? refused = null) =>
        hub.DoAsync(
            by,
            $"{path}/sheet",
            new
            {
                requestId = Moves.Request(),
                lines = new Dictionary<string, object> { [excellent.Id] = new { grade = "excellent" } },
                restQualified = true,
                reason = "支委会研究",
            },
            refused
        );
}
