# Packages the files staged by build.sh, which passes the version, schema version and folder. Compiles nothing.
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _buildhost greenroom

Name: greenroom
Version: %{told_version}
Release: 1
Summary: Self-hosted platform for interview practice and hiring
License: Apache-2.0
Requires(pre): /usr/sbin/useradd
Requires: /usr/sbin/runuser

%description
Self-hosted interview practice and structured hiring: web app, rooms, replicated store and scoring engine in one
program. It needs no other service and no internet access.

%install
cp -a %{laid_out}/. %{buildroot}/

%pre
if [ "$1" -ge 2 ]; then
@before@
fi

%post
if [ "$1" -ge 2 ]; then
  /usr/lib/greenroom/service upgraded
else
  # There are no prompts; set the hostname with `sudo GREENROOM_NAME=rooms.example.org dnf install …`.
  /usr/lib/greenroom/service settings "$GREENROOM_NAME" $GREENROOM_PROXY
  if [ "${GREENROOM_START:-true}" = true ]; then /usr/lib/greenroom/service start; fi
fi

%preun
if [ "$1" = 0 ]; then /usr/lib/greenroom/service stop; fi

%postun
if [ "$1" = 0 ]; then
  if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
  echo "Data and settings were kept in /var/lib/greenroom and /etc/greenroom."
fi

%files
/usr/bin/greenroom
/usr/lib/firewalld/services/greenroom-calls.xml
/usr/lib/greenroom
/usr/lib/systemd/system/greenroom*
/usr/share/bash-completion/completions/greenroom
/usr/share/fish/vendor_completions.d/greenroom.fish
/usr/share/zsh/site-functions/_greenroom
%doc /usr/share/doc/greenroom
/usr/share/man/man1/greenroom*.1.gz
