using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// The columns of the 财务官, 运营官 and 宣传官. They have their own hub, because the posts and the open books would change the
/// other columns.
/// </summary>
[Trait("Tier", "gate")]
public sealed class PostMatrixTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [Trait("Category", "Slow")]
    [InlineData(Role.Finance)]
    [InlineData(Role.Operations)]
    [InlineData(Role.Publicist)]
    public async Task A_post_opens_its_own_work_and_nothing_else(Role post)
    {
        await HoldAsync(post);
        var (table, matrix, column) = (
            AuthorizationMatrix.Load(),
            new AuthorizationMatrixTests(hub),
            post.ToString().ToLowerInvariant()
        );
        var (scene, wrong) = (await Scene.SetAsync(hub, founded: true), new List<string>());
        using var caller = await hub.CallAsync(Tenant.Member);
        foreach (
            var row in Script.Unscripted.Where(it =>
                table.ForPost(it, column) is not null || AuthorizationMatrix.TurnsAway(table.Expected(it, "member"))
            )
        )
        {
            var outcome = await matrix.TryAsync(row, scene, Tenant.Member, caller);
            if (
                table.ForPost(row, column) is { } expected
                    ? outcome != expected
                    : !AuthorizationMatrix.TurnsAway(outcome)
            )
            {
                wrong.Add($"{row}: {outcome}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private async Task HoldAsync(Role post)
    {
        await Standings.GivePostAsync(hub, post);
        if (post == Role.Finance)
        {
            Assert.Null(
                await hub
                    .Services.GetRequiredService<Closing>()
                    .Open(
                        await hub.ActorAsync(Tenant.Member),
                        Tenant.Root,
                        new(Moves.Request(), new HubCalendar().DateOf(hub.Clock.Now()))
                    )
            );
        }
    }
}
