using System.Buffers.Text;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Organisation;

namespace Web.Tests.Support;

/// <summary>Holds censuses of the branch, opened by its secretary.</summary>
public static class CensusScenes
{
    public static string NewId() => "c-" + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));

    public static async Task<string> CensusAsync(this HubServer hub)
    {
        var (id, officer) = (NewId(), await hub.ActorAsync(Tenant.Officer));
        var node = (await hub.Services.GetRequiredService<IOrganisationStore>().Node(Tenant.Branch, default))!;
        Assert.Null(
            await hub
                .Services.GetRequiredService<CensusService>()
                .Open(
                    officer,
                    node,
                    new OpenCensus(id, node.Id, "矩阵摸排", hub.Clock.GetUtcNow().AddDays(7).ToUnixTimeMilliseconds())
                )
        );
        return id;
    }
}
