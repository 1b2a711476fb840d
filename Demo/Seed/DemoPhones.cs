using System.Security.Cryptography;
using Demo.Simulate;
using Microsoft.Extensions.Configuration;
using Platform.Organisation;
using Platform.Storage;

namespace Demo.Seed;

/// <summary>
/// Everybody's phone, on a page beside the demo: messages ring there, and a tap leads into the room. This machine alone
/// sees it.
/// </summary>
internal static class DemoPhones
{
    /// <summary>Null where a real 企业微信 is set up.</summary>
    public static async Task<WebApplication?> StartAsync(
        IConfiguration configuration,
        HubDatabase database,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (configuration["WeCom:Secret"] is { Length: > 0 })
        {
            return null;
        }

        var company = new Simulator(clock) { SignsIn = new PrintedAccounts(database).AreOpen };
        foreach (
            var (user, staffNumber) in await database.Query<(string, string?)>(
                $"""
                select coalesce(c.address, m.staff_number), m.staff_number from member m
                    left join contact c on c.member = m.id and c.channel = 'WeCom'
                where m.staff_number is not null
                """,
                cancellation
            )
        )
        {
            company.Staff[user] = new Employee(staffNumber, user);
        }

        var phones = await Simulator.StartAsync(company, 0, cancellation);
        if (configuration["Oidc:Issuer"] is null)
        {
            (configuration["Oidc:Issuer"], configuration["Oidc:Inside"]) = (
                phones.Urls.First() + OidcPlayed.Path,
                "true"
            );
            (configuration["Oidc:Client"], configuration["Oidc:Secret"]) = (OidcPlayed.Client, OidcPlayed.Secret);
        }

        if (configuration["Directory:Url"] is null && configuration["Directory:File"] is null)
        {
            (configuration["Directory:Url"], configuration["Directory:Tls"], configuration["Directory:Base"]) = (
                $"{company.Directory.Url}",
                "false",
                DirectoryPlayed.Base
            );
            (configuration["Directory:User"], configuration["Directory:Password"]) = (
                DirectoryPlayed.User,
                DirectoryPlayed.Password
            );
        }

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
