using Bench.Voice;

namespace Bench.Rush;

/// <summary>Lets a real Chromium come in by one of the ways, alone.</summary>
internal static class Recorder
{
    /// <summary>Without any, answers come so soon that Chromium opens fewer connections than on a phone.</summary>
    public const int RoundTripMs = 40;
    private const int AfterSoundMs = 3_000;

    public static async Task<Visit> RecordAsync(WarmRoutes way, Uri url, string room, Person person, Company? company)
    {
        var folder = Directory.CreateTempSubdirectory("hub-visit-").FullName;
        var (profile, log, link) = ($"{folder}/profile", $"{folder}/net.json", $"/room/{room}");
        var cookie = company?.PhoneOf(person) ?? RealPhone.Session(url, person.Token);
        try
        {
            if (way is WarmRoutes.Warm or WarmRoutes.Open)
            {
                await using var earlier = await RealPhone.StartAsync(url, cookie, profile);
                await earlier.OpenAsync("/");
                await earlier.Page.EvaluateAsync(
                    "void navigator.serviceWorker.ready.then(() => (window.isInstalled = true))"
                );
                await earlier.UntilAsync("window.isInstalled");
                await earlier.OpenAsync(link);
                await earlier.HearAsync();
                await Task.Delay(AfterSoundMs);
            }

            using var far = new LossyProxy(url.AbsoluteUri, TimeSpan.FromMilliseconds(RoundTripMs));
            string[] arguments =
            [
                $"--host-resolver-rules=MAP {url.Authority} {new Uri(far.Url).Authority}",
                .. NetLog.Arguments(log),
            ];
            double tapped,
                until;
            await using (
                var phone = await RealPhone.StartAsync(
                    url,
                    cookie,
                    profile,
                    company is null ? "" : Company.App,
                    arguments
                )
            )
            {
                tapped = await TapAsync(phone, way, link);
                await phone.HearAsync();
                await Task.Delay(AfterSoundMs);
                until = VoiceRun.Now();
                if (await phone.Page.GetByTestId("sound-off").CountAsync() == 0)
                {
                    throw new InvalidOperationException(
                        "The recorded page stopped listening, so its crowd would cost too little."
                    );
                }
            }

            return NetLog.Read(log, url, room, tapped, until);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<double> TapAsync(RealPhone phone, WarmRoutes way, string link)
    {
        var summons = phone.Page.GetByTestId("now-live-enter");
        if (way == WarmRoutes.Open)
        {
            await phone.OpenAsync("/");
            await summons.WaitForAsync();
            await Task.Delay(AfterSoundMs);
        }

        var tapped = VoiceRun.Now();
        await (
            way == WarmRoutes.Open
                ? summons.ClickAsync()
                : phone.OpenAsync(way == WarmRoutes.WeCom ? Company.Link(link) : link)
        );
        return tapped;
    }
}
