using System.Text;

namespace Bench.Rush;

internal readonly record struct Header(string Name, string Value)
{
    public bool Is(string name) => Name.Equals(name, StringComparison.OrdinalIgnoreCase);

    public static string? Find(IEnumerable<Header> headers, string name) =>
        headers.FirstOrDefault(it => it.Is(name)).Value;
}

/// <param name="Headers">In the browser's order. Over HTTP/2 they include those that begin with a colon.</param>
internal sealed record Request(string Method, string Path, Header[] Headers, string Body = "")
{
    public byte[] ToHttp1(Device device)
    {
        var text = new StringBuilder($"{Method} {Path} HTTP/1.1\r\n", 1024);
        foreach (var header in Headers)
        {
            text.Append(header.Name).Append(": ").Append(device.ValueOf(header)).Append("\r\n");
        }

        return Encoding.UTF8.GetBytes(text.Append("\r\n").Append(Body).ToString());
    }
}

/// <param name="Status">0 where the connection ended first.</param>
/// <param name="Body">As it was sent, compressed or not. The crowd keeps only its beginning.</param>
internal sealed record Reply(int Status, Header[] Headers, byte[] Body)
{
    public const int KeptBytes = 256;
    public static readonly Reply None = new(0, [], []);

    public static void Keep(List<byte> body, ReadOnlySpan<byte> more, bool whole) =>
        body.AddRange(whole ? more : more[..Math.Min(more.Length, KeptBytes - body.Count)]);
}
