using System.Diagnostics;
using System.Net.Http.Json;
using Platform.Core;
using Platform.Storage;

namespace Bench.Pictures;

/// <summary>One branch of 30 with a secretary and nothing else, made with the program's own commands.</summary>
internal static class NewHub
{
    private const int People = 30;
    private const string Password = "lantern walnut harbour 47";

    /// <summary>Answers the secretary's registration number and first code.</summary>
    public static async Task<string[]> CreateAsync(string data)
    {
        var roster = Path.Combine(data, "roster.csv");
        await File.WriteAllLinesAsync(
            roster,
            [
                "组织路径,姓名,类别,手机,入党日期",
                .. Enumerable
                    .Range(0, People)
                    .Select(static nth =>
                        $"华兴机械党支部,{NameOf(nth)},正式党员,{13_900_030_000 + nth},{2000 + (nth % 20)}-07-01"
                    ),
            ]
        );
        await RunAsync("import", roster, "--data", data);
        await SwitchOffAsTheSetupDoesAsync(data);
        var said = (await RunAsync("appoint", NameOf(0), "--data", data)).Split('\n');
        return [said[0].Split('(', ')')[1], said[1].Split(' ')[^1].Trim()];
    }

    /// <summary>Replaces the first code, and answers the number and the password.</summary>
    public static async Task<string[]> SetPasswordAsync(string url, string[] first)
    {
        using var client = new HttpClient { BaseAddress = new Uri(url) };
        client.DefaultRequestHeaders.Add("X-Hub-Client", "1");
        using var entered = await client.PostAsJsonAsync(
            "/api/sign-in",
            new { number = first[0], password = first[1] }
        );
        using var changed = await client.PostAsJsonAsync("/api/password", new { current = first[1], next = Password });
        changed.EnsureSuccessStatusCode();
        return [first[0], Password];
    }

    private static async Task SwitchOffAsTheSetupDoesAsync(string data)
    {
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = data });
        foreach (var part in FirstParts.Off)
        {
            await database.Execute($"insert into part_off (part) values ({part})");
        }
    }

    private static string NameOf(int nth) =>
        $"{"赵钱孙李周吴郑王冯陈"[nth % 10]}{"春山海"[nth / 10]}{"安宁康平明亮远"[nth % 7]}";

    private static async Task<string> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", [Repository.Hub, .. arguments]) { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var said = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0 ? said : throw new InvalidOperationException($"hub {arguments[0]} failed.");
    }
}
