using System.Net;
using System.Text;
using System.Text.Json;
using Demo.Seed;
using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

public sealed class DemoEndingTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_roster_closes_the_printed_accounts_for_good_after_a_warning_and_the_importer_keeps_a_way_in()
    {
        Person[] printed = [Tenant.OfficerAbove, Tenant.Officer];
        var database = hub.Services.GetRequiredService<HubDatabase>();
        Directory.CreateDirectory(database.Folder);
        DemoSignIns.Write(
            database.Folder,
            [.. printed.Select(static it => new DemoSignIn(it.Key, it.Number, Person.Password))]
        );
        Assert.NotEmpty(await DemoTenant.RecogniseAsync(database, database.Folder));
        using var importer = await hub.SignInAsync(Tenant.OfficerAbove);
        using var visitor = await hub.SignInAsync(Tenant.OfficerAbove);

        var settings = new Microsoft.Extensions.Configuration.ConfigurationManager();
        await using var company = await DemoPhones.StartAsync(settings, database, hub.Clock, default);
        using var atCompany = new HubCaller(company!.Urls.First());
        var discovery =
            $"{new Uri(settings["Oidc:Issuer"]!).AbsolutePath.TrimEnd('/')}/.well-known/openid-configuration";
        (await atCompany.GetAsync(discovery)).Expect(HttpStatusCode.OK);

        var report = (await SendAsync(importer, "/api/imports/check"))[^1].GetProperty("report");
        Assert.True(report.GetProperty("endsDemo").GetBoolean());
        (await visitor.GetAsync("/api/leavers")).Expect(HttpStatusCode.OK);
        var lines = await SendAsync(
            importer,
            $"/api/imports?requestId={Moves.Request()}&hash={report.GetProperty("hash")}&tree={report.GetProperty("tree")}"
        );

        (await importer.GetAsync("/api/leavers")).Expect(HttpStatusCode.OK);
        Assert.NotEqual(HttpStatusCode.OK, (await visitor.GetAsync("/api/leavers")).Status);
        Assert.Empty(await DemoTenant.RecogniseAsync(database, database.Folder));
        Assert.False(await new PrintedAccounts(database).AreOpen());
        (await atCompany.GetAsync(discovery)).Expect(HttpStatusCode.Gone);
        await company.StopAsync();
        var kept = lines.Single(static it => it.TryGetProperty("signIn", out _)).GetProperty("signIn");
        using var later = hub.Anonymous();
        (await later.SignInAsync(Tenant.OfficerAbove.Number, $"{kept.GetProperty("password")}")).Expect(
            HttpStatusCode.OK
        );
    }

    private static async Task<JsonElement[]> SendAsync(HubCaller by, string path)
    {
        var file = Encoding.UTF8.GetBytes(
            "组织路径,姓名,类别,入党日期\n集团党委/第二支部,新来者,正式党员,2016-07-01\n"
        );
        var reply = await by.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, path) { Content = new ByteArrayContent(file) }
        );
        return
        [
            .. reply
                .Text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(static it => JsonSerializer.Deserialize<JsonElement>(it)),
        ];
    }
}
