using System.CommandLine;
using Platform.Organisation;
using Platform.Storage;

namespace Bench.SignIn;

/// <summary>People behind one address sign in with their passwords.</summary>
/// <param name="Refused">People whose page would show an error.</param>
/// <param name="Repeated">Requests that a page sent again by itself.</param>
/// <param name="P50Ms">From the tap to the session, of those who got one.</param>
internal sealed record SignInFigures(
    int People,
    int Seconds,
    int Refused,
    int Repeated,
    int P50Ms,
    int P95Ms,
    int MaxMs
);

/// <summary><c>signin</c>: a crowd behind one address, with the hub's own limits on sign-in and its slow hash.</summary>
internal static class SignInCommand
{
    public static Command Create()
    {
        var people = Shared.Number("--people", 200, "people behind one address");
        var seconds = Shared.Number("--seconds", 60, "within which they tap; 0: all at the same instant");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("signin", "measure sign-ins with passwords from one address")
        {
            people,
            seconds,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        var figures = await RunAsync(
                            Math.Max(1, parsed.GetValue(people)),
                            Math.Max(0, parsed.GetValue(seconds)),
                            parsed.GetValue(hub),
                            stop
                        );
                        Report.Show(
                            "sign-ins with passwords from one address",
                            [("hub", figures)],
                            "clients: a connection each, on core 1; server on core 0"
                        );
                        await Report.WriteAsync(figures, parsed.GetValue(json), stop);
                        return figures.Refused == 0 ? 0 : 1;
                    },
                    cancellation
                )
        );
        return command;
    }

    private static async Task<SignInFigures> RunAsync(
        int people,
        int seconds,
        string? dll,
        CancellationToken cancellation
    )
    {
        await using var hub = await BenchHub.StartAsync(people, dll);
        var password = Guid.NewGuid().ToString("N");
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation);
        await database.Execute(
            $"update credential set hash = {new Passwords().Hash(password)}, must_change = 0",
            cancellation
        );
        var numbers = await database.Query<string>($"select number from member", cancellation);
        var visits = await Task.WhenAll(
            numbers.Select(
                async (number, nth) =>
                {
                    await Task.Delay(TimeSpan.FromSeconds((double)seconds * nth / people), cancellation);
                    return await SignInVisit.MakeAsync(hub.Url, number, password, cancellation);
                }
            )
        );
        var times = visits.Where(static it => it.IsIn).Select(static it => it.Milliseconds).Order().ToList();
        return new SignInFigures(
            people,
            seconds,
            people - times.Count,
            visits.Sum(static it => it.Repeated),
            At(0.5),
            At(0.95),
            At(1)
        );

        int At(double share) => times.ElementAtOrDefault((int)Math.Ceiling(times.Count * share) - 1);
    }
}
