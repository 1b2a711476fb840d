using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>The columns of the matrix: who asks.</summary>
public static class Standings
{
    public static readonly (string Name, Person? Person)[] All =
    [
        ("anonymous", null),
        ("must-change", Tenant.MustChange),
        ("member", Tenant.Member),
        ("off-roster", Tenant.OffRoster),
        ("officer", Tenant.Officer),
        ("officer-above", Tenant.OfficerAbove),
        ("officer-elsewhere", Tenant.OfficerElsewhere),
        ("non-registered", Tenant.NonRegistered),
        ("activist", Tenant.Activist),
    ];

    /// <summary>Makes this the only post of "member"; null leaves none.</summary>
    public static async Task GivePostAsync(HubServer hub, Role? post)
    {
        string[] nodes = post switch
        {
            null => [],
            Role.Finance => [Tenant.Root],
            _ => [Tenant.Root, Tenant.Branch],
        };
        var changes = new Changes().May($"delete from office where member = {Tenant.Member.Id}");
        foreach (var node in nodes)
        {
            changes.Must(
                $"insert into office (member, node, role, since) values ({Tenant.Member.Id}, {node}, {post}, {hub.Clock.Now()})"
            );
        }

        Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(changes));
        hub.Services.GetRequiredService<ActorReader>().Forget(Tenant.Member.Id);
    }
}
