namespace Bench.Rush;

/// <summary>What one person's browser keeps between connections: its cookies and its own TLS session.</summary>
internal sealed class Device(Loop loop, int port, string? token)
{
    public const string SessionCookie = "hub-session";
    private readonly Dictionary<string, string> _cookies = token is null ? [] : new() { [SessionCookie] = token };

    public Loop Loop => loop;
    public int Port => port;
    public TlsTicket? Ticket { get; set; }
    public int Handshakes { get; set; }
    public int Resumed { get; set; }

    public void KeepCookies(Reply reply)
    {
        foreach (var header in reply.Headers.Where(static it => it.Is("set-cookie")))
        {
            var pair = header.Value.Split(';')[0].Split('=', 2);
            _cookies[pair[0]] = pair[1];
        }
    }

    /// <summary>The recording says which cookies go with a request. Their values are this person's.</summary>
    public string ValueOf(Header header) =>
        header.Is("cookie") ? string.Join("; ", header.Value.Split("; ").Select(Own)) : header.Value;

    private string Own(string cookie) =>
        cookie.Split('=')[0] is var name && _cookies.TryGetValue(name, out var value) ? $"{name}={value}" : cookie;
}
