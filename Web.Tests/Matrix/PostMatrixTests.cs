using Grains.Core;
using Grains.Dues;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// The columns of the 财务官, 运营官 and 宣传官. They have their own hub, because the posts and the open books would change the
/// other columns.
/// </summary>
public sealed class PostMatrixTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [Trait("Category", "Slow")]
    [InlineData(Role.Finance, Tenant.Root)]
    [InlineData(Role.Operations, Tenant.Root, Tenant.Branch)]
    [InlineData(Role.Publicist, Tenant.Root, Tenant.Branch)]
    public async Task A_post_opens_its_own_work_and_nothing_else(Role post, params string[] nodes)
    {
        await HoldAsync(post, nodes);
        var (table, matrix, column) = (
            AuthorizationMatrix.Load(),
            new AuthorizationMatrixTests(hub),
            post.ToString().ToLowerInvariant()
        );
        var (scene, wrong) = (await Scene.SetAsync(hub, founded: true), new List<string>());
        using var caller = await hub.CallAsync(Tenant.Member);
        foreach (
            var row in table.Rows.Where(it =>
                table.ForPost(it, column) is not null || IsRefusal(table.Expected(it, "member"))
            )
        )
        {
            var outcome = await matrix.TryAsync(row, scene, Tenant.Member, caller);
            if (table.ForPost(row, column) is { } expected ? outcome != expected : !IsRefusal(outcome))
            {
                wrong.Add($"{row}: {outcome}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private async Task HoldAsync(Role post, string[] nodes)
    {
        var now = hub.Clock.Now();
        var changes = new Changes().May($"delete from office where member = {Tenant.Member.Id}");
        Array.ForEach(nodes, node =>
            changes.Must(
                $"insert into office (member, node, role, since) values ({Tenant.Member.Id}, {node}, {post}, {now})"
            )
        );
        Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(changes));
        hub.Services.GetRequiredService<ActorReader>().Forget(Tenant.Member.Id);
        if (post == Role.Finance)
        {
            Assert.Null(
                await hub
                    .Services.GetRequiredService<Closing>()
                    .Open(
                        await hub.ActorAsync(Tenant.Member),
                        Tenant.Root,
                        new(Moves.Request(), new HubCalendar().DateOf(now))
                    )
            );
        }
    }

    private static bool IsRefusal(string outcome) =>
        outcome is "403" or "404" || outcome.Contains('.', StringComparison.Ordinal);
}
