using Microsoft.Extensions.Options;

namespace Modules.Admin;

/// <summary>Reads the directory to its end, as a night's run would, and keeps nothing.</summary>
internal sealed class DirectoryProbe(IOptions<DirectoryOptions> options, TimeProvider clock) : IFeature, IProbeable
{
    public bool IsOn => options.Value.IsOn;

    public Task<ProbeResult> Probe() =>
        Task.Run(() =>
        {
            try
            {
                var any = false;
                options.Value.Read(clock.Now(), employee => any |= employee.StaffNumber.Length > 0);
                return any
                    ? ProbeResult.Well
                    : new ProbeResult(new Bilingual("所有条目都没有工号", "not one entry has a 工号"));
            }
            catch (IncompleteException incomplete)
            {
                return new ProbeResult(Why(incomplete));
            }
        });

    private Bilingual Why(IncompleteException incomplete) =>
        incomplete.Fault switch
        {
            DirectoryFault.Account => new(
                "服务器不接受 Directory:User 或 Directory:Password",
                "the server refuses Directory:User or Directory:Password"
            ),
            DirectoryFault.Limit => new(
                "服务器没有返回全部条目；请提高该账号的查询上限",
                "the server stops before the last entry; the account needs a higher limit"
            ),
            DirectoryFault.Search => new(
                "服务器拒绝在 Directory:Base 下查询，或其中一部分在别的服务器上；有子域的请连接全局编录",
                "the server refuses the search below Directory:Base, or a part lies on another server; with child domains, use the global catalog"
            ),
            DirectoryFault.File when incomplete.Reading is { } reading => new(
                $"无法读取 {options.Value.File}：{string.Join("；", new PreviewText(reading, chinese: true).Problems())}",
                $"{options.Value.File} cannot be read: {string.Join("; ", new PreviewText(reading, chinese: false).Problems())}"
            ),
            DirectoryFault.File => new($"无法读取 {options.Value.File}", $"{options.Value.File} cannot be read"),
            DirectoryFault.Library => new(
                "没有安装 libldap；使用容器时，请用 deploy/ldap.Dockerfile 构建镜像",
                "libldap is not installed; for a container, build deploy/ldap.Dockerfile"
            ),
            _ => new(
                "服务器不支持带 TLS 的 LDAP，或它的证书不受信任",
                "the server does not speak LDAP with TLS, or its certificate is not trusted"
            ),
        };
}
