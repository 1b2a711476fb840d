using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Web.Live;
using Web.Reference;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>The days that <see cref="TestDate"/> keeps all other tests away from.</summary>
[Trait("Database", "Both")]
public sealed class SpecialDayTests(HubServer hub) : IClassFixture<HubServer>
{
    /// <summary>In China. At half past midnight UTC is still in the day before. 6 February 2027 is 春节.</summary>
    private static readonly string[] Moments =
    [
        "2026-12-31T23:30",
        "2027-01-01T00:30",
        "2027-02-06T09:00",
        "2028-02-29T00:30",
    ];

    [Fact]
    public async Task Points_belong_to_the_day_in_China_and_every_page_answers()
    {
        var pages = RouteNotes
            .Operations(JsonNode.Parse(RouteNotes.AnnotateDocument())!)
            .Keys.Where(static route => route.StartsWith("GET /api/", StringComparison.Ordinal))
            .Select(static route =>
                route["GET ".Length..]
                    .Replace("{node}", Tenant.Branch, StringComparison.Ordinal)
                    .Replace("nodes/{id}", $"nodes/{Tenant.Branch}", StringComparison.Ordinal)
            )
            .Where(static path => !path.Contains('{', StringComparison.Ordinal));
        using var first = await hub.SignInAsync(Tenant.Officer);
        var usual = await AnsweringAsync(first, pages);
        Assert.InRange(usual.Count, 50, int.MaxValue);

        foreach (var moment in Moments)
        {
            hub.Clock.Advance(
                DateTimeOffset.Parse($"{moment}+08:00", CultureInfo.InvariantCulture) - hub.Clock.GetUtcNow()
            );
            // The jump has ended the node's lease, and until it is renewed no push reaches the node.
            await hub.Services.GetServices<IHostedService>().OfType<GatewayNode>().Single().Register();
            using var secretary = await hub.SignInAsync(Tenant.Officer);
            using var phone = await HubSocket.OpenAsync(hub.Origin, secretary.Token, hub.Origin);
            await phone.StartAsync("Hello", "null");

            var points = await phone.HearAsync("points");
            Assert.Equal(
                (moment[..10], 1),
                (points.GetProperty("date").GetString(), points.GetProperty("today").GetInt32())
            );
            await hub.CloseAsync();
            Assert.Empty(usual.Except(await AnsweringAsync(secretary, usual)).Select(page => $"{page} at {moment}"));
        }
    }

    private static async Task<List<string>> AnsweringAsync(HubCaller caller, IEnumerable<string> pages)
    {
        var answering = new List<string>();
        foreach (var page in pages)
        {
            if ((await caller.GetAsync(page)).Status == HttpStatusCode.OK)
            {
                answering.Add(page);
            }
        }

        return answering;
    }
}
