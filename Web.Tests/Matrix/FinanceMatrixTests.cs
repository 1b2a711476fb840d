using Grains.Commands;
using Grains.Funds;
using Grains.Time;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>The column "finance". It has its own hub, because the post and the open books would change the other columns.</summary>
public sealed class FinanceMatrixTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    [Trait("Category", "Slow")]
    public async Task The_post_of_finance_officer_opens_dues_and_funds_and_nothing_else()
    {
        var (table, matrix, now) = (AuthorizationMatrix.Load(), new AuthorizationMatrixTests(hub), hub.Clock.Now());
        Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(
            new Changes().Must($"insert into office (member, node, role, since) values ({Tenant.Member.Id}, {Tenant.Root}, 'Finance', {now})")));
        Assert.Null(await hub.Services.GetRequiredService<Closing>().Open(await hub.ActorAsync(Tenant.Member), Tenant.Root, new(Moves.Request(), new HubCalendar().DateOf(now))));
        var (scene, wrong) = (await Scene.SetAsync(hub, founded: true), new List<string>());
        using var caller = await hub.CallAsync(Tenant.Member);
        foreach (var row in table.Rows.Where(it => table.ForFinance(it) is not null || IsRefusal(table.Expected(it, "member"))))
        {
            var outcome = await matrix.TryAsync(row, scene, Tenant.Member, caller);
            if (table.ForFinance(row) is { } expected ? outcome != expected : !IsRefusal(outcome))
            {
                wrong.Add($"{row}: {outcome}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private static bool IsRefusal(string outcome) => outcome is "403" or "404" || outcome.Contains('.', StringComparison.Ordinal);
}
