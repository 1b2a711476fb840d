using System.Security.Cryptography;
using Microsoft.Extensions.Configuration;
using Silo.Simulate;

namespace Silo.Demo;

/// <summary>Everybody's phone, on a page beside the demo: messages ring there, and a tap leads into the room. This machine alone sees it.</summary>
internal static class DemoPhones
{
    /// <summary>Null where a real 企业微信 is set up.</summary>
    public static async Task<WebApplication?> StartAsync(IConfiguration configuration, CancellationToken cancellation)
    {
        if (configuration["WeCom:Secret"] is { Length: > 0 })
        {
            return null;
        }

        var phones = await Simulator.StartAsync(new Simulator(TimeProvider.System), 0, cancellation);
        configuration["Platforms:Gateway"] ??= phones.Urls.First() + PlatformsPlayed.Path;
        configuration["Platforms:Secret"] ??= PlatformsPlayed.Secret;
        configuration["WeCom:Base"] = phones.Urls.First();
        configuration["Payments:Simulator"] ??= phones.Urls.First();
        configuration["WeCom:Corp"] = "demo";
        configuration["WeCom:Agent"] = "1";
        configuration["WeCom:Secret"] = RandomNumberGenerator.GetHexString(32);
        return phones;
    }
}
